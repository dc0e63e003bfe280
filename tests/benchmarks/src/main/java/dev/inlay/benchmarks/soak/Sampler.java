package dev.inlay.benchmarks.soak;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Measures this JVM and its database. The name of a figure ends with its unit. */
record Sampler(JdbcClient database) {

    Map<String, Long> sample() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("heap after GC, KiB", heapAfterCollection() >> 10);
        figures.put("threads", (long) ManagementFactory.getThreadMXBean().getThreadCount());
        figures.put(
                "connections",
                number(
                        "count(*) from pg_stat_activity where datname = current_database() and backend_type = 'client backend'"));
        List<String> tables = database.sql("select relid::regclass::text from pg_stat_user_tables order by 1")
                .query(String.class)
                .list();
        for (String table : tables) {
            figures.put(table + ", KiB", number("pg_total_relation_size('" + table + "')") >> 10);
            figures.put(table + ", rows", number("count(*) from " + table));
        }
        return figures;
    }

    private long number(String selection) {
        return database.sql("select " + selection).query(Long.class).single();
    }

    /** The current usage would include what other threads have allocated since. */
    private static long heapAfterCollection() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
