package dev.inlay.dashboard.internal.log;

import java.util.List;

/** What applications have logged. Thread-safe. */
public interface Logs {

    /** The latest lines that match, in the order of their times. May block. */
    List<OutputLine> find(LogQuery query, int limit);
}
