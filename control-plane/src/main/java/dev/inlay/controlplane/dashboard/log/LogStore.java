package dev.inlay.controlplane.dashboard.log;

import dev.inlay.dashboard.internal.log.LogLine;
import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.Logs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongFunction;

/** Keeps the latest lines of all applications within a fixed amount of memory. Thread-safe. */
public final class LogStore implements Logs {

    private static final int OBJECTS = 200;

    private final long maxBytes;
    private final Deque<LogLine> lines = new ArrayDeque<>();
    private long bytes;
    private long last;

    /** @param maxBytes about how much memory the lines may take */
    public LogStore(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds the line that is made for its number. */
    synchronized void add(LongFunction<LogLine> line) {
        last++;
        LogLine added = line.apply(last);
        lines.addLast(added);
        bytes += size(added);
        while (bytes > maxBytes) {
            bytes -= size(lines.removeFirst());
        }
    }

    private static long size(LogLine line) {
        return OBJECTS + line.message().length();
    }

    /** The number of the last line. */
    synchronized long last() {
        return last;
    }

    @Override
    public synchronized List<LogLine> find(LogQuery query, int limit) {
        List<LogLine> found = new ArrayList<>();
        Iterator<LogLine> newestFirst = lines.descendingIterator();
        while (newestFirst.hasNext() && found.size() < limit) {
            LogLine line = newestFirst.next();
            if (query.matches(line)) {
                found.add(line);
            }
        }
        // The files are read in turns, so lines of two applications can be in the wrong order.
        found.sort(Comparator.comparing(LogLine::time).thenComparing(LogLine::number));
        return found;
    }
}
