package dev.inlay.internal.call;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The drivers whose statements Inlay recognizes in the stack of a thread. Each is an optional library. */
public enum StatementDriver {
    POSTGRESQL("org.postgresql.jdbc."),
    MARIADB("org.mariadb.jdbc."),
    MYSQL("com.mysql.cj.jdbc.");

    private final String packagePrefix;

    StatementDriver(String packagePrefix) {
        this.packagePrefix = packagePrefix;
    }

    /** Null unless the thread executes a statement. */
    public static @Nullable StatementDriver executingOn(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> name.endsWith("Statement") || name.endsWith("StatementImpl"))
                .flatMap(name -> Stream.of(values()).filter(driver -> name.startsWith(driver.packagePrefix)))
                .findFirst()
                .orElse(null);
    }
}
