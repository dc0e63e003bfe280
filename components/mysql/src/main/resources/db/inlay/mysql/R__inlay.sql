-- liquibase formatted sql

-- changeset inlay:schema runOnChange:true stripComments:false
-- All tables of Inlay in MySQL and MariaDB, for Flyway, Liquibase or the command-line client.
-- The script adds only what is missing, and can be repeated. MySqlApplicationTests generates this file.
CREATE TABLE IF NOT EXISTS `inlay_metadata` (id VARCHAR(255) NOT NULL PRIMARY KEY, value TEXT NOT NULL);

CREATE TABLE IF NOT EXISTS `inlay_state` (
  id VARCHAR(768) CHARACTER SET utf8mb4 /*!80017 COLLATE utf8mb4_0900_bin */ /*M!100600 COLLATE utf8mb4_nopad_bin */ NOT NULL PRIMARY KEY,
  value /*!80017 LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin */ /*M!100600 JSON */ NOT NULL,
  isbinary BOOLEAN NOT NULL,
  insertDate TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  updateDate TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
  eTag VARCHAR(36) NOT NULL,
  expiredate TIMESTAMP NULL,
  row_id BIGINT UNSIGNED NOT NULL AUTO_INCREMENT,
  INDEX expiredate_idx (expiredate),
  UNIQUE KEY row_id_uidx (row_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC;

create table if not exists inlay_state_workflows (
  app varbinary(768) not null,
  instance_id varbinary(768) not null,
  revision bigint not null,
  name varbinary(768),
  version varbinary(768),
  status varbinary(768),
  created_at bigint,
  updated_at bigint,
  purged_at bigint,
  tags mediumtext character set utf8mb4,
  primary key (app, instance_id), index by_time (app, created_at, instance_id), index by_name (app, name, created_at, instance_id), index by_status (app, status, created_at, instance_id), index by_purged (app, purged_at)
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_state_workflow_tags (
  app varbinary(768) not null,
  tag varbinary(768) not null,
  created_at bigint not null,
  instance_id varbinary(768) not null,
  primary key (app, tag, created_at, instance_id)
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_state_workflow_version (step integer primary key);

insert ignore into inlay_state_workflow_version values (1);

create table if not exists inlay_cluster_members (
  id varbinary(3072) not null primary key,
  description longtext character set utf8mb4 not null,
  expires_at bigint not null,
  acknowledged bigint not null,
  draining longtext character set utf8mb4 not null
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_cluster_list (
  id integer not null primary key,
  version bigint not null
) engine = InnoDB;

create table if not exists inlay_cluster_documents (
  name varbinary(3072) not null primary key,
  content longtext character set utf8mb4 not null
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_cluster_scheduler_replicas (
  id varbinary(3072) not null primary key,
  run bigint not null,
  address text character set utf8mb4 not null,
  renewals bigint not null
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_cluster_jobs (
  job_key varbinary(3072) not null primary key,
  generation bigint not null,
  queue varbinary(3064) not null,
  due_at bigint not null,
  tick_at bigint not null,
  created_at bigint not null,
  triggered int not null,
  failures int not null,
  definition longblob not null,
  data longblob,
  index by_queue (queue, due_at)
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_cluster_version (step integer not null primary key) engine = InnoDB;

insert ignore into inlay_cluster_version values (1);

create table if not exists inlay_cluster_mailbox (
  id varbinary(255) not null primary key,
  frames mediumblob not null
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_cluster_mailbox_version (step integer not null primary key) engine = InnoDB;

insert ignore into inlay_cluster_mailbox_version values (1);

create table if not exists inlay_pubsub_groups (
  id integer not null auto_increment primary key,
  topic varbinary(1536) not null,
  name varbinary(1536) not null,
  unique key by_name (topic, name)
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_pubsub_messages (
  id bigint not null auto_increment primary key,
  group_id integer not null,
  lane bigint not null,
  due_at bigint not null,
  attempts integer not null,
  nonce bigint not null,
  bytes bigint not null,
  expires_at bigint,
  metadata longblob not null,
  data longblob not null,
  index by_due (group_id, due_at, id, lane, bytes),
  index by_lane (group_id, lane, due_at, id, bytes),
  index by_expiry (expires_at)
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_pubsub_version (step integer not null primary key) engine = InnoDB;

insert ignore into inlay_pubsub_version values (1);

create table if not exists inlay_locks (
  lock_key varbinary(3072) not null primary key,
  owner blob,
  expires_at bigint not null,
  token bigint not null
) engine = InnoDB row_format = dynamic;

create table if not exists inlay_locks_version (step integer not null primary key) engine = InnoDB;

insert ignore into inlay_locks_version values (1);

CREATE TABLE IF NOT EXISTS inlay_outbox (
    id BIGINT AUTO_INCREMENT PRIMARY KEY,
    app VARCHAR(255) NOT NULL,
    pubsub VARCHAR(255) NOT NULL,
    topic VARCHAR(255) NOT NULL,
    message_key VARCHAR(1000) NOT NULL,
    content_type VARCHAR(255) NOT NULL,
    metadata TEXT NOT NULL,
    data LONGBLOB NOT NULL,
    created_at BIGINT NOT NULL,
    rejected SMALLINT NOT NULL,
    error VARCHAR(1000)
, INDEX inlay_outbox_next (app, pubsub, rejected, id)) ENGINE = InnoDB COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS inlay_outbox_lease (app VARCHAR(255) PRIMARY KEY, owner VARCHAR(36) NOT NULL, beat BIGINT NOT NULL) ENGINE = InnoDB COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS inlay_inbox (app VARCHAR(255) NOT NULL, id VARCHAR(500) NOT NULL, handled_at BIGINT NOT NULL, PRIMARY KEY (app, id), INDEX inlay_inbox_age (app, handled_at)) ENGINE = InnoDB COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS inlay_activities (app VARCHAR(255) NOT NULL, id VARCHAR(36) NOT NULL, task INT NOT NULL, done SMALLINT NOT NULL, result LONGBLOB NOT NULL, changed_at BIGINT NOT NULL, PRIMARY KEY (app, id), INDEX inlay_activities_age (app, changed_at)) ENGINE = InnoDB COLLATE utf8mb4_bin;
