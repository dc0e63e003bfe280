package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.VacuumWatch;

/**
 * The statements for the tables of {@link BrokerSchema}. All times are those of the server.
 *
 * <p>Statistics say nothing about tables that are empty most of the time and then full. So the statements are written in such a way that the
 * server can only go from the few rows that it knows to the others, by an index: with arrays and {@code lateral} instead of joins.
 *
 * @param insert stores messages for each group of their topics, and sends one notification with the numbers of these groups
 * @param insertForGroup stores messages for one group
 * @param take leases messages that wait, of each lane the first one, and reads those that follow
 * @param takeAboveFloors the same with the {@link MessageFloors.Floor} as $9 to $12
 * @param takeOfShortBacklog the same for a floor that few messages follow
 * @param delete removes messages that are done
 * @param postpone sets when messages can be taken again
 * @param count counts the messages of a group
 * @param usage counts the messages of a group and their bytes
 * @param peek reads the messages of a group after an id: at most 100, and no more after 1 MiB
 * @param expire removes messages whose time to live has passed, which matters for groups without members
 */
record MessageStatements(
        String insert,
        String insertForGroup,
        String take,
        String takeAboveFloors,
        String takeOfShortBacklog,
        String delete,
        String postpone,
        String count,
        String usage,
        String peek,
        String expire) {

    /**
     * The rows with these groups, numbers, attempts and digests. A standby that was promoted without the last commits gives their numbers
     * to new messages, which must not be settled in their place.
     */
    private static final String OF_ROWS = """
            where group_id = any($1::integer[]) and id = any($2::bigint[])
            and attempts = ($3::integer[])[array_position($2, id)]
            and ('x' || encode(substr(sha256(data), 1, 8), 'hex'))::bit(64)::bigint = ($4::bigint[])[array_position($2, id)]""";

    /** A notification has at most 8000 bytes; an empty one is for all groups. */
    private static final String INSERT = """
            with added as (
              insert into :messages (group_id, lane, expires_at, metadata, data)
              select g.id, m.lane, now() + m.ttl * interval '1 second', m.metadata, m.data
              from unnest($1::text[], $2::integer[], $3::float8[], $4::text[], $5::bytea[])
                with ordinality as m (topic, lane, ttl, metadata, data, position)
              cross join lateral (select id from :groups where topic = m.topic offset 0) g
              order by m.position
              returning group_id)
            select pg_notify(':channel', case when count(distinct group_id) < 500 then string_agg(distinct group_id::text, ',') else '' end)
            from added having count(*) > 0""";

    private static final String INSERT_FOR_GROUP = """
            insert into :messages (group_id, lane, expires_at, metadata, data)
            select $1::integer, m.lane, now() + m.ttl * interval '1 second', m.metadata, m.data
            from unnest($2::integer[], $3::float8[], $4::text[], $5::bytea[])
              with ordinality as m (lane, ttl, metadata, data, position)
            order by m.position""";

    /**
     * Takes what is due again, then the first message of each lane that has none in progress, then messages without lane. The walk
     * through the lanes jumps from one to the next in the index, so that many messages of one lane cost nothing, and starts at a
     * random lane ($4), so that none has to wait for the others. What another member is taking at this moment is skipped.
     *
     * <p>The messages that follow in a lane come along without being marked: no other member takes them while the first one is there.
     *
     * <p>$2 limits the messages that are marked, of which those that are due again get half, so that many failing ones leave room for
     * new ones. $5 limits all messages, and the one that reaches $6 bytes is the last.
     *
     * <p>Unless the group has the topic $7 and the name $8, the only row of the result has nulls.
     */
    private static final String TAKE = """
            with recursive known as (select from :groups where id = $1 and topic = $7 and name = $8),
            due as (
              select id, :size from :messages where group_id = $1 and due_at <= now():dueFloor
              order by due_at limit ($2::integer + 1) / 2 for update skip locked),
            :walk,
            firsts as (
              select m.* from walk cross join lateral (
                select id, :size from :messages
                where group_id = $1 and id = walk.id and due_at is null for update skip locked) m
              where not exists (
                select 1 from :messages busy where busy.group_id = $1 and busy.lane = walk.lane and busy.due_at is not null)
              limit $2),
            independent as (
              select id, :size from :messages where group_id = $1 and due_at is null and lane is null:newFloor
              order by id limit $2 for update skip locked),
            taken as (
              update :messages set due_at = now() + $3 * interval '1 second', attempts = attempts + 1
              where exists (select from known) and group_id = $1 and id = any(array(
                select id from (
                  select id, sum(size) over (rows unbounded preceding) - size as earlier from (
                    select * from due union all select * from firsts union all select * from independent limit $2) c) s
                where earlier < $6::bigint))
              returning *, :size),
            behind as (
              select taken.id as first, m.* from taken cross join lateral (
                select *, :size from :messages
                where group_id = $1 and lane = taken.lane and due_at is null and id > taken.id
                order by lane, id limit $5::integer) m
              limit greatest($5 - (select count(*) from taken), 0)),
            followers as (
              select * from (select *, sum(size) over (rows unbounded preceding) - size as earlier from behind) s
              where earlier < $6 - (select sum(size) from taken))
            select id as first, id, attempts, coalesce(expires_at <= now(), false), metadata, data from taken
            union all
            select first, id, attempts, coalesce(expires_at <= now(), false), metadata, data from followers
            union all
            select null, null, null, null, null, null where not exists (select from known)""";

    private static final String WALK = """
            walk (lane, id, is_second_half) as (
              select $4::integer, null::bigint, false
              union all
              select next.* from walk cross join lateral (
                (select m.lane, m.id, walk.is_second_half from :messages m
                 where m.group_id = $1 and m.due_at is null and m.lane > walk.lane:laneFloor order by m.lane, m.id limit 1)
                union all
                (select m.lane, m.id, true from :messages m
                 where m.group_id = $1 and m.due_at is null and m.lane is not null and not walk.is_second_half:laneFloor
                 order by m.lane, m.id limit 1)
                limit 1) next
              where not next.is_second_half or next.lane <= $4)""";

    /** Reads the primary key, because the dead entries in the index of the lanes are not in one place. */
    private static final String WALK_BY_ID = """
            walk as materialized (
              select lane, min(id) as id
              from (select lane, id, due_at from :messages m where group_id = $1:laneFloor order by id offset 0) recent
              where due_at is null and lane is not null group by lane order by 2)""";

    private static final String DELETE = "delete from :messages " + OF_ROWS;

    private static final String POSTPONE =
            "update :messages set due_at = now() + ($5::float8[])[array_position($2, id)] * interval '1 second' "
                    + OF_ROWS;

    private static final String OF_GROUP = """
            from :messages where group_id = (select id from :groups where topic = $1 and name = $2)
            and (expires_at is null or expires_at > now())""";

    private static final String USAGE =
            "select count(*), coalesce(sum(octet_length(data) + octet_length(metadata)), 0)::bigint " + OF_GROUP;

    private static final String PEEK = """
            select id, metadata, data from (
              select id, metadata, data, sum(octet_length(data) + octet_length(metadata)) over (
                order by id rows between unbounded preceding and 1 preceding) as bytes_before
            """ + OF_GROUP + " and id > $4 order by id limit least($3, 100)) page"
            + " where coalesce(bytes_before, 0) < 1048576 order by id";

    private static final String EXPIRE = """
            delete from :messages where ctid = any(array(
              select ctid from :messages where expires_at <= now() and (due_at is null or due_at <= now())
              for update skip locked))""";

    static MessageStatements of(BrokerSchema schema) {
        return new MessageStatements(
                in(schema, INSERT),
                in(schema, INSERT_FOR_GROUP),
                in(schema, TAKE.replace(":walk", WALK).replaceAll(":(new|lane|due)Floor", "")),
                in(schema, aboveFloors(WALK)),
                in(schema, aboveFloors(WALK_BY_ID)),
                in(schema, DELETE),
                in(schema, POSTPONE),
                in(schema, "select count(*) " + OF_GROUP),
                in(schema, USAGE),
                in(schema, PEEK),
                in(schema, EXPIRE));
    }

    private static String aboveFloors(String walk) {
        return TAKE.replace(":walk", walk)
                .replace(":newFloor", " and id >= " + floor("$10"))
                .replace(":laneFloor", " and m.id >= " + floor("$11"))
                .replace(":dueFloor", " and due_at >= to_timestamp(" + floor("$12") + ")");
    }

    private static String floor(String parameter) {
        return "(select case when " + VacuumWatch.SERVER + " = $9 then " + parameter + "::bigint else 0 end)";
    }

    private static String in(BrokerSchema schema, String statement) {
        return statement
                .replace(":size", "octet_length(data) + octet_length(metadata) as size")
                .replace(":groups", schema.groups())
                .replace(":messages", schema.messages())
                .replace(":channel", schema.channel());
    }
}
