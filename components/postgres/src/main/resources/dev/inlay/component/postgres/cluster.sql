create table inlay_cluster_members (
  id text collate "C" primary key,
  description text not null,
  expires_at timestamptz not null,
  acknowledged bigint not null,
  draining text not null
);
create table inlay_cluster_list (id integer primary key, version bigint not null);
create table inlay_cluster_documents (name text primary key, content text not null);
create table if not exists inlay_cluster_scheduler_replicas (id text collate "C" primary key, run bigint not null,
  address text not null, renewals bigint not null);
create table if not exists inlay_cluster_jobs (job_key text collate "C" primary key, generation bigint not null,
  queue text collate "C" not null, due_at bigint not null, tick_at bigint not null, created_at bigint not null,
  triggered int not null, failures int not null, definition bytea not null, data bytea);
create index if not exists inlay_cluster_jobs_queue on inlay_cluster_jobs (queue, due_at);
create table if not exists inlay_cluster_version (step integer primary key);
insert into inlay_cluster_version values (1);
