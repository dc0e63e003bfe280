package dev.inlay.internal.cluster.move;

import org.jspecify.annotations.Nullable;

/** The application has no store for its data, would start beside data that it does not see, or cannot move that data. */
public final class DataLocationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String problem;
    private final String cure;

    public DataLocationException(String problem, String cure) {
        this(problem, cure, null);
    }

    public DataLocationException(String problem, String cure, @Nullable Throwable cause) {
        super(problem + "\n" + cure, cause);
        this.problem = problem;
        this.cure = cure;
    }

    public String problem() {
        return problem;
    }

    public String cure() {
        return cure;
    }
}
