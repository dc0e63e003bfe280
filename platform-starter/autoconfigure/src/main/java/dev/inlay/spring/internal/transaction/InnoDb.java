package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** What the tables of the starter need in MySQL and MariaDB only. Thread-safe. */
public final class InnoDb {

    private final SqlDatabase database;
    private volatile @Nullable Boolean isUsed;
    private volatile boolean refusesJoins;

    public InnoDb(SqlDatabase database) {
        this.database = database;
    }

    /** Whether the database is one of the two. The first answer comes on another thread, because the question may block. */
    public Mono<Boolean> isUsed() {
        return Mono.fromSupplier(() -> isUsed)
                .switchIfEmpty(Mono.defer(() -> database.product()
                        .subscribeOn(Schedulers.boundedElastic())
                        .map(SqlProduct.MYSQL::hasName)
                        .doOnNext(found -> isUsed = found)));
    }

    /**
     * Deletes rows by their primary keys, and does not wait for the uncommitted rows of other transactions; see {@link MySqlKeys#delete}.
     *
     * @param condition what the rows must meet as well, with the other columns of the key; may be empty
     */
    public Mono<Long> delete(String table, String column, Collection<?> keys, String condition, Map<String, ?> values) {
        Map<String, Object> all = new HashMap<>(values);
        List<String> markers = new ArrayList<>();
        for (Object key : keys) {
            String name = "key" + markers.size();
            all.put(name, key);
            markers.add(key instanceof String ? MySqlKeys.asText(":" + name) : ":" + name);
        }
        all.put("keys", keys);
        String listed = column + " IN (:keys)" + (condition.isEmpty() ? "" : " AND " + condition);
        String joined = MySqlKeys.delete(table, column, markers) + (condition.isEmpty() ? "" : " WHERE " + condition);
        Mono<Long> plain = Mono.defer(() -> database.update("DELETE FROM " + table + " WHERE " + listed, all));
        return refusesJoins
                ? plain
                : database.update(joined, all).onErrorResume(InnoDb::isRefusedJoin, refused -> {
                    refusesJoins = true;
                    return plain;
                });
    }

    /** As with {@code sql_safe_updates}, which keeps the planner from scanning anyway, or in a table with another collation. */
    private static boolean isRefusedJoin(Throwable error) {
        return ErrorMessages.of(ErrorMessages.rootCause(error))
                .matches("(?s).*(safe update mode|mix of collations|sql injection violation).*");
    }

    /** How a statement compares texts exactly. A collation of MySQL may ignore trailing spaces, case and accents. */
    public enum Texts {
        STANDARD(""),
        TERMINATED("|");

        private final String end;

        Texts(String end) {
            this.end = end;
        }

        /** What takes the place of a column. */
        public String column(String name) {
            return this == STANDARD
                    ? name
                    : MySqlKeys.asText("CONCAT(" + name + ", '" + end + "')") + " COLLATE utf8mb4_bin";
        }

        /** What takes the place of the empty text. */
        public String empty() {
            return "'" + end + "'";
        }

        /** What takes the place of a list of values. */
        public List<String> values(Collection<String> texts) {
            return texts.stream().map(text -> text + end).toList();
        }

        /** The text for which {@link #column} has this value. */
        public String read(String value) {
            return value.substring(0, value.length() - end.length());
        }
    }

    public Mono<Texts> texts() {
        return isUsed().map(is -> is ? Texts.TERMINATED : Texts.STANDARD);
    }
}
