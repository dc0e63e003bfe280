create table inlay_pubsub_groups (
  id integer generated always as identity primary key,
  topic text not null,
  name text not null,
  unique (topic, name)
);
create table inlay_pubsub_messages (
  group_id integer not null,
  id bigint generated always as identity,
  lane integer,
  due_at timestamptz,
  attempts integer not null default 0,
  expires_at timestamptz,
  metadata text not null,
  data bytea not null,
  primary key (group_id, id)
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);
create index inlay_pubsub_messages_new on inlay_pubsub_messages (group_id, id) where due_at is null and lane is null;
create index inlay_pubsub_messages_new_by_lane on inlay_pubsub_messages (group_id, lane, id) where due_at is null and lane is not null;
create index inlay_pubsub_messages_due on inlay_pubsub_messages (group_id, due_at) where due_at is not null;
create unique index inlay_pubsub_messages_lane on inlay_pubsub_messages (group_id, lane) where due_at is not null and lane is not null;
create index inlay_pubsub_messages_expiry on inlay_pubsub_messages (expires_at) where expires_at is not null;
create table if not exists inlay_pubsub_version (step integer primary key);
insert into inlay_pubsub_version values (1);
