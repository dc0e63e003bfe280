package dev.inlay.internal.sql;

import java.util.ArrayList;
import java.util.List;

/** The statements of a transaction that a {@link Session} has not sent yet. Not thread-safe. */
final class DeferredStatements {

    static final String SEPARATOR = "; ";

    private final List<String> unsent = new ArrayList<>();
    private long length;
    private boolean areJoined;

    /** For a connection that accepts several statements in one text. */
    void joinStatements() {
        areJoined = true;
    }

    void add(String sql) {
        unsent.add(sql);
        length += sql.length() + SEPARATOR.length();
    }

    boolean isEmpty() {
        return unsent.isEmpty();
    }

    /** Whether there are some that can share one text, of at most this length, with the next statement. */
    boolean canPrecede(String next, long maxLength) {
        return areJoined && !unsent.isEmpty() && length + next.length() <= maxLength;
    }

    List<String> removeAll() {
        List<String> all = List.copyOf(unsent);
        unsent.clear();
        length = 0;
        return all;
    }
}
