package dev.inlay.internal.cluster.sql;

import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.MySqlRows;
import dev.inlay.internal.sql.SqlServer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;

/** The mailbox table. A key is one column, so that no plan can read a range of the index. */
final class SqlMailboxStore implements MailboxStore {

    private static final String SEPARATOR = "/";

    private final SqlServer server;
    private final Database database;
    private final MailboxStatements statements;
    private final String prefix;
    private final LeaseRows leases;

    /** @param prefix what the names of the cluster's tables begin with */
    SqlMailboxStore(
            SqlServer server, Database database, MailboxStatements statements, String prefix, LeaseRows leases) {
        this.server = server;
        this.database = database;
        this.statements = statements;
        this.prefix = prefix;
        this.leases = leases;
    }

    private static String id(Key key) {
        return key.recipient() + SEPARATOR + key.sender() + SEPARATOR + key.sequence();
    }

    private static List<String> ids(List<Key> keys) {
        return keys.stream().map(SqlMailboxStore::id).toList();
    }

    private static Key key(String id) {
        String[] parts = id.split(SEPARATOR, -1);
        return new Key(parts[0], parts[1], Long.parseLong(parts[2]));
    }

    @Override
    public Mono<Void> createTable() {
        return server.migrate(statements.format(), prefix + "mailbox_version, " + prefix + "mailbox");
    }

    @Override
    public Mono<Void> insert(List<Row> rows) {
        List<String> ids = rows.stream().map(row -> id(row.key())).toList();
        List<byte[]> frames = rows.stream().map(Row::frames).toList();
        return database.run(Database.sizeOf(frames.toArray()), session -> statements.insert(session, ids, frames))
                .then();
    }

    @Override
    public Mono<List<Row>> read(List<Key> keys) {
        return database.read(session -> statements.read(
                session, ids(keys), row -> new Row(key(row.require(0, String.class)), row.require(1, byte[].class))));
    }

    @Override
    public Mono<Long> delete(List<Key> keys) {
        return database.run(0, session -> statements.delete(session, ids(keys)));
    }

    @Override
    public Mono<Set<Key>> withdraw(String memberId, List<Key> keys) {
        return database.transaction(0, session -> {
            Set<Key> deleted = new HashSet<>();
            for (Key key : keys) {
                if (statements.delete(session, List.of(id(key))) > 0) {
                    deleted.add(key);
                }
            }
            return leases.hasLostNothing(session, memberId) ? deleted : Set.of();
        });
    }

    @Override
    public Mono<Void> sweep(Predicate<Key> isObsolete) {
        return database.transaction(0, session -> {
                    List<Key> keys = session.query(
                            "select id from " + prefix + "mailbox", row -> key(row.require(0, String.class)));
                    // Not earlier: an address is in the member list before it is in a row.
                    String members = String.join(
                            "",
                            session.query(
                                    "select description from " + prefix + "members",
                                    row -> row.require(0, String.class)));
                    List<String> ids = ids(keys.stream()
                            .filter(isObsolete.or(
                                    key -> !members.contains(key.recipient()) && !members.contains(key.sender())))
                            .toList());
                    for (int from = 0; from < ids.size(); from += MySqlRows.PAGE_ROWS) {
                        statements.delete(session, ids.subList(from, Math.min(ids.size(), from + MySqlRows.PAGE_ROWS)));
                    }
                    return ids.size();
                })
                .then();
    }

    @Override
    public Mono<Void> compact() {
        return database.run(0, session -> {
                    statements.compact(session);
                    return true;
                })
                .then();
    }
}
