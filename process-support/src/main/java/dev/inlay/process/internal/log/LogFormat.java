package dev.inlay.process.internal.log;

/** Formats log lines. */
@FunctionalInterface
interface LogFormat {

    /** Appends the line without a line break. */
    void write(LogLine line, StringBuilder text);
}
