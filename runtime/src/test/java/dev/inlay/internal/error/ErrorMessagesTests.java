package dev.inlay.internal.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class ErrorMessagesTests {

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new IOException("broken"), "broken"),
                Arguments.of(new TimeoutException(), "TimeoutException"),
                Arguments.of(new TimeoutException("no leader"), "no leader"),
                Arguments.of(new UnknownHostException("redsi"), "unknown host redsi"),
                Arguments.of(new NoSuchFileException("a.db"), "a.db: no such file or folder"),
                Arguments.of(new AccessDeniedException("a.db"), "a.db: permission denied"),
                Arguments.of(new FileAlreadyExistsException("a"), "a: the file exists already"),
                Arguments.of(new FileSystemException("a", null, "Not a directory"), "a: Not a directory"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void exceptionsAreDescribedWithoutJavaTerms(Throwable failure, String message) {
        assertThat(ErrorMessages.of(failure)).isEqualTo(message);
    }

    @ParameterizedTest
    @CsvSource({"20000, no answer within 20s", "1500, no answer within 1.5s"})
    void aTimeoutOfReactorNamesItsLimitAndNoOperator(long millis, String message) {
        VirtualTimeScheduler time = VirtualTimeScheduler.create();
        Duration limit = Duration.ofMillis(millis);

        StepVerifier.create(
                        Mono.<String>never().timeout(limit, time).onErrorResume(e -> Mono.just(ErrorMessages.of(e))))
                .then(() -> time.advanceTimeBy(limit))
                .expectNext(message)
                .verifyComplete();
    }
}
