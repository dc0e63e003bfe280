create table inlay_locks (
  key text collate "C" primary key,
  owner text,
  expires_at timestamptz not null,
  token bigint not null
);
create table if not exists inlay_locks_version (step integer primary key);
insert into inlay_locks_version values (1);
