package dev.inlay.spring.internal.imports;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.util.StringUtils;

/** A location of {@code spring.config.import} is invalid, or its store cannot be read. */
final class ImportException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String description;
    private final String cure;

    ImportException(String location, String reason, String cure, @Nullable Throwable cause) {
        super(describe(location, reason) + " (cure: " + cure + ")", cause);
        this.description = describe(location, reason);
        this.cure = cure;
    }

    private static String describe(String location, String reason) {
        return "The import " + location + " of spring.config.import has failed: " + reason;
    }

    String description() {
        return description;
    }

    static final class Analyzer extends AbstractFailureAnalyzer<ImportException> {

        @Override
        protected FailureAnalysis analyze(Throwable rootFailure, ImportException cause) {
            return new FailureAnalysis(cause.description, StringUtils.capitalize(cause.cure) + ".", cause);
        }
    }
}
