package dev.inlay.spring.internal.libraries;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;

/** Analyzes a missing class or method of gRPC or protobuf. */
final class LibraryFailureAnalyzer extends AbstractFailureAnalyzer<LinkageError> implements Ordered {

    private static final String GENERAL_CURE = "Import one version of io.grpc:grpc-bom (1.69 or later) and of"
            + " com.google.protobuf:protobuf-bom (3.25 or later) in dependencyManagement, or as platforms with Gradle."
            + " Take the newest versions that one of the application's libraries asks for.";

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, LinkageError error) {
        // The failure of a static initializer can have any reason.
        if (error instanceof ExceptionInInitializerError) {
            return error.getCause() instanceof LinkageError cause ? analyze(rootFailure, cause) : null;
        }
        if (error instanceof UnsatisfiedLinkError || !concernsTheLibraries(error)) {
            return null;
        }
        Libraries libraries = new Libraries();
        if (libraries.areUnknown()) {
            return null;
        }
        List<String> cures = libraries.cures();
        return new FailureAnalysis(
                String.format(
                        "The versions of these libraries conflict, or one is missing:%n%s%n%nThe error: %s%n    at %s",
                        libraries.list(), error, origin(error)),
                cures.isEmpty() ? GENERAL_CURE : String.join(System.lineSeparator(), cures),
                error);
    }

    private static boolean concernsTheLibraries(LinkageError error) {
        String text = (error.getMessage() + " " + origin(error)).replace('/', '.');
        return Stream.of("io.grpc.", "com.google.protobuf.").anyMatch(text::contains);
    }

    /** The first frame outside the JDK, whose class loaders come before the code that needs a class. */
    private static String origin(LinkageError error) {
        return Stream.of(error.getStackTrace())
                .filter(frame -> frame.getModuleName() == null)
                .filter(frame -> !frame.getClassName().startsWith("org.springframework.boot.loader."))
                .map(StackTraceElement::toString)
                .findFirst()
                .orElse("an unknown place");
    }

    /** Before Spring Boot's analyzer of missing methods, which names only two jars. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
