package dev.inlay.internal.job.store;

/** The jobs of a list would need too much memory. */
public final class ListTooLongException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** A list is in memory as a whole. A job counts with its definition, its data and 200 bytes. */
    public static final long MAX_BYTES = 16 << 20;

    /** For a store that has stopped to count at the limit. */
    public ListTooLongException() {
        this("more than " + (MAX_BYTES >> 20), MAX_BYTES);
    }

    public ListTooLongException(long bytes, long limit) {
        this(Long.toString(bytes >> 20), limit);
    }

    private ListTooLongException(String mebibytes, long limit) {
        super("the jobs with their data have " + mebibytes + " MiB (expected: at most " + (limit >> 20)
                + " MiB for a list; cure: get or delete them by their names)");
    }
}
