package dev.inlay.controlplane.dashboard.log;

import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.Logs;
import dev.inlay.dashboard.internal.log.OutputLine;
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
    private final Deque<OutputLine> lines = new ArrayDeque<>();
    private long bytes;
    private long last;

    /** @param maxBytes about how much memory the lines may take */
    public LogStore(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds the line that is made for its number. */
    synchronized void add(LongFunction<OutputLine> line) {
        last++;
        OutputLine added = line.apply(last);
        lines.addLast(added);
        bytes += size(added);
        while (bytes > maxBytes) {
            bytes -= size(lines.removeFirst());
        }
    }

    private static long size(OutputLine line) {
        return OBJECTS + line.message().length();
    }

    /** The number of the last line. */
    synchronized long last() {
        return last;
    }

    @Override
    public synchronized List<OutputLine> find(LogQuery query, int limit) {
        List<OutputLine> found = new ArrayList<>();
        Iterator<OutputLine> newestFirst = lines.descendingIterator();
        while (newestFirst.hasNext() && found.size() < limit) {
            OutputLine line = newestFirst.next();
            if (query.matches(line)) {
                found.add(line);
            }
        }
        // The files are read in turns, so lines of two applications can be in the wrong order.
        found.sort(Comparator.comparing(OutputLine::time).thenComparing(OutputLine::number));
        return found;
    }
}
