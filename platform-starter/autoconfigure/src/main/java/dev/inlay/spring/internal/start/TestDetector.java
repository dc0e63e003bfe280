package dev.inlay.spring.internal.start;

import java.util.List;

/**
 * Detects whether a test starts the application. Like Spring Boot's support for devtools and Docker Compose, it looks
 * for test frameworks on the call stack.
 */
final class TestDetector {

    private static final List<String> TEST_PACKAGES = List.of(
            "org.junit.runners.",
            "org.junit.platform.",
            "org.testng.",
            "org.springframework.boot.test.",
            "io.cucumber.",
            "cucumber.runtime.");

    private TestDetector() {}

    /** Must be called on the thread that starts the application. */
    static boolean isTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .anyMatch(name -> TEST_PACKAGES.stream().anyMatch(name::startsWith)));
    }
}
