package dev.inlay.internal.component;

import dev.inlay.component.PermanentFailure;

/** A class or a method that a component needs is missing, or a class cannot be initialized. */
final class UnlinkedLibraryException extends IllegalStateException implements PermanentFailure {

    private static final long serialVersionUID = 1;

    UnlinkedLibraryException(LinkageError error) {
        super(
                "a library of the component cannot be loaded: "
                        // The error of a static initializer has no message.
                        + (error.getMessage() == null && error.getCause() != null ? error.getCause() : error)
                        + " (cure: use the versions of the libraries that the component depends on, and exclude none)",
                error);
    }

    @Override
    public boolean isPermanent() {
        return true;
    }
}
