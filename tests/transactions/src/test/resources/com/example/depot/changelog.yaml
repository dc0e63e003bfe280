databaseChangeLog:
  - include:
      file: db/inlay/postgresql/R__inlay.sql
