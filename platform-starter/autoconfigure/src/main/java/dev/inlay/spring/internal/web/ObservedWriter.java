package dev.inlay.spring.internal.web;

import java.io.PrintWriter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Runs a callback before each operation that may commit the response. */
final class ObservedWriter extends PrintWriter {

    private final PrintWriter writer;
    private final Runnable beforeOutput;

    ObservedWriter(PrintWriter writer, Runnable beforeOutput) {
        super(writer);
        this.writer = writer;
        this.beforeOutput = beforeOutput;
    }

    private PrintWriter observed() {
        beforeOutput.run();
        return writer;
    }

    @Override
    public void write(int value) {
        observed().write(value);
    }

    @Override
    public void write(char[] text, int offset, int length) {
        observed().write(text, offset, length);
    }

    @Override
    public void write(String text, int offset, int length) {
        observed().write(text, offset, length);
    }

    @Override
    public void println() {
        observed().println();
    }

    /** Jetty formats with the locale of the response, unlike the superclass. */
    @Override
    public PrintWriter format(String format, @Nullable Object... arguments) {
        observed().format(format, arguments);
        return this;
    }

    @Override
    public PrintWriter format(@Nullable Locale locale, String format, @Nullable Object... arguments) {
        observed().format(locale, format, arguments);
        return this;
    }

    @Override
    public void flush() {
        observed().flush();
    }

    @Override
    public boolean checkError() {
        return observed().checkError();
    }

    @Override
    public void close() {
        observed().close();
    }
}
