package dev.inlay.component;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import java.util.List;
import java.util.stream.Collectors;

/** Manifests are invalid. Contains the faults of all of them, so that they can be fixed together. */
public final class InvalidManifestException extends InlayException {

    private final transient List<Fault> faults;

    /** Creates the exception. */
    public InvalidManifestException(List<Fault> faults) {
        super(
                CommonError.BAD_REQUEST,
                faults.stream().map(Fault::toString).collect(Collectors.joining("\n", "manifests are wrong:\n", "")));
        this.faults = List.copyOf(faults);
    }

    /** The faults of all manifests. */
    public List<Fault> faults() {
        return faults;
    }
}
