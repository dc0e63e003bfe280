package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies many changes in one transaction of two round trips: it locks the rows that have conditions, decides on each change,
 * and writes what is left at the end. Only for a table that compares keys exactly. Blocks.
 *
 * <p>A key without a row cannot be locked. If a change has relied on that, the key is inserted, so that the batch fails when another
 * transaction was first. If the key is to have no value, that row is deleted again, and keeps others waiting until the commit.
 */
final class StateBatch {

    /** A key as the changes so far have left it. */
    private record Present(
            String etag,
            Supplier<StoredValue> value,
            @Nullable StoreSet write) {}

    private static final StateValue PLACEHOLDER = new StateValue(new byte[] {'0'}, true);

    private final StateTable table;

    /** The keys with conditions that have a row, which may have expired. */
    private final Set<String> locked = new HashSet<>();

    private final Set<String> conditional = new HashSet<>();
    private final Map<String, Present> stored = new HashMap<>();

    /** Empty for a key that is deleted. Sorted, so that transactions lock keys in the same order. */
    private final Map<String, Optional<Present>> changed = new TreeMap<>();

    StateBatch(StateTable table) {
        this.table = table;
    }

    /** Whether a batch can take the change. */
    static boolean accepts(StateTable table, StateChange change) {
        return table.columns().isExact() && change.keys().allMatch(table::canHold);
    }

    /** Returns for each change the condition that it has failed; empty for one that was applied. */
    List<Optional<RuntimeException>> apply(Session session, List<StateChange> changes) throws SQLException {
        lock(session, changes);
        List<Optional<RuntimeException>> results = new ArrayList<>();
        for (StateChange change : changes) {
            results.add(decide(change));
        }
        write(session);
        return results;
    }

    private void lock(Session session, List<StateChange> changes) throws SQLException {
        List<String> withValue = changes.stream()
                .flatMap(change -> change.expected().stream())
                .map(ExpectedValue::key)
                .distinct()
                .toList();
        conditional.addAll(withValue);
        changes.stream()
                .flatMap(change -> change.operations().stream())
                .filter(StateChange::hasCondition)
                .forEach(operation -> conditional.add(operation.key()));
        if (conditional.isEmpty()) {
            return;
        }
        String value = withValue.isEmpty() ? "NULL" : "IF(id IN " + SqlLiterals.list(withValue) + ", value, NULL)";
        session.queryWhile(
                "SELECT " + value + ", " + StateTable.OTHER_COLUMNS + ", " + StateTable.IS_LIVE + " FROM "
                        + table.name() + " FORCE INDEX (PRIMARY) WHERE id IN " + SqlLiterals.list(conditional)
                        + " FOR UPDATE",
                this::remember);
    }

    private boolean remember(Row row) {
        StateTable.Entry entry = StateTable.entry(row);
        locked.add(entry.key());
        if (row.require(5, Boolean.class)) {
            stored.put(entry.key(), new Present(entry.etag(), entry::stored, null));
        }
        return true;
    }

    private @Nullable Present present(String key, Map<String, Optional<Present>> own) {
        Optional<Present> latest =
                own.getOrDefault(key, changed.getOrDefault(key, Optional.ofNullable(stored.get(key))));
        return latest.orElse(null);
    }

    private Optional<RuntimeException> decide(StateChange change) {
        Map<String, Optional<Present>> own = new HashMap<>();
        for (ExpectedValue each : change.expected()) {
            Present present = present(each.key(), own);
            if (!each.matches(present == null ? null : present.value().get())) {
                return Optional.of(new UnexpectedValueException(each));
            }
        }
        for (StoreOperation each : change.operations()) {
            Present present = present(each.key(), own);
            boolean isMet = each.etag() != null
                    ? present != null && present.etag().equals(each.etag())
                    : present == null || !StateChange.hasCondition(each);
            if (!isMet) {
                return Optional.of(new EtagMismatchException(each.key(), each.etag(), null));
            }
            own.put(each.key(), each instanceof StoreSet set ? Optional.of(written(set)) : Optional.empty());
        }
        changed.putAll(own);
        // The key was absent, and is written as absent, so that it stays so.
        change.expected().stream()
                .map(ExpectedValue::key)
                .filter(this::isUnlocked)
                .forEach(key -> changed.putIfAbsent(key, Optional.empty()));
        return Optional.empty();
    }

    /** Whether a key has a condition, but no row. */
    private boolean isUnlocked(String key) {
        return conditional.contains(key) && !locked.contains(key);
    }

    private static Present written(StoreSet set) {
        String etag = UUID.randomUUID().toString();
        return new Present(etag, () -> new StoredValue(set.value(), etag, null, Map.of()), set);
    }

    private void write(Session session) throws SQLException {
        List<Present> inserts = new ArrayList<>();
        List<Present> upserts = new ArrayList<>();
        List<String> deletes = new ArrayList<>();
        changed.forEach((key, last) -> {
            if (isUnlocked(key)) {
                inserts.add(last.orElseGet(() -> written(new StoreSet(key, PLACEHOLDER))));
            } else {
                last.ifPresent(upserts::add);
            }
            if (last.isEmpty()) {
                deletes.add(key);
            }
        });
        insert(session, inserts, "");
        insert(
                session,
                upserts,
                " ON DUPLICATE KEY UPDATE value = VALUES(value), isbinary = VALUES(isbinary), eTag = VALUES(eTag),"
                        + " expiredate = VALUES(expiredate)");
        if (!deletes.isEmpty()) {
            List<String> keys = deletes.stream().map(SqlLiterals::of).toList();
            session.defer(MySqlKeys.deleteTexts(table.name(), "id", keys));
        }
    }

    private void insert(Session session, List<Present> rows, String onConflict) throws SQLException {
        if (!rows.isEmpty()) {
            String start = "INSERT INTO " + table.name() + StateTable.COLUMNS + " VALUES ";
            session.defer(rows.stream().map(this::values).collect(Collectors.joining(", ", start, onConflict)));
        }
    }

    private String values(Present row) {
        StoreSet set = Objects.requireNonNull(row.write());
        ValueColumn value = ValueColumn.of(set.value(), table.columns().parsesJson());
        return StateTable.values(
                SqlLiterals.of(value.json()),
                String.valueOf(value.isBinary()),
                SqlLiterals.of(row.etag()),
                Objects.toString(StateTable.secondsToLive(set), "NULL"),
                SqlLiterals.of(set.key()));
    }
}
