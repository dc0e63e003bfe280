package dev.inlay.internal.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.typed.Failures;
import java.io.IOException;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StackTracesTests {

    private static final int ROOM = 8000;
    private static final String CALLERS = "com.shop.Mails$$SpringCGLIB$$0 dev.inlay.job.Runner*30 java.lang.Thread";

    /** @param classes from the top of the stack down; {@code a.B*3} stands for three frames */
    private static <T extends Throwable> T thrownIn(T failure, String classes) {
        failure.setStackTrace(Stream.of(classes.split(" "))
                .map(each -> (each + "*1").split("\\*"))
                .flatMap(each -> Collections.nCopies(Integer.parseInt(each[1]), each[0]).stream())
                .map(type -> new StackTraceElement(type, "m", "F.java", 7))
                .toArray(StackTraceElement[]::new));
        return failure;
    }

    @Test
    void theLinesOfTheApplicationAreKeptBelowThoseOfAFramework() {
        Throwable failure = thrownIn(
                new IOException("no"),
                "org.springframework.jdbc.Translator*20 org.springframework.jdbc.Client com.shop.Invoices com.shop.Mails "
                        + CALLERS);

        assertThat(StackTraces.of(failure, ROOM)).isEqualTo("""
                java.io.IOException: no
                \tat org.springframework.jdbc.Translator.m(F.java:7)
                \tat org.springframework.jdbc.Translator.m(F.java:7)
                \tat org.springframework.jdbc.Translator.m(F.java:7)
                \t... 17 more
                \tat org.springframework.jdbc.Client.m(F.java:7)
                \tat com.shop.Invoices.m(F.java:7)
                \tat com.shop.Mails.m(F.java:7)
                \t... 32 more""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"com.shop.Mails", "shop.Mails", "Mails", "org.springframework.samples.clinic.Mails"})
    void unknownLibrariesAboveAndBelowTheApplicationDoNotPushItOut(String application) {
        Throwable failure = thrownIn(
                new IOException("no"),
                "okio.Source*40 software.amazon.Stage*40 " + application + " io.tracer.Advice*40 " + CALLERS);

        assertThat(StackTraces.of(failure, ROOM)).contains("\tat " + application + ".m(F.java:7)");
    }

    @Test
    void aDeepRecursionKeepsItsEntry() {
        Throwable failure = thrownIn(new StackOverflowError(), "com.shop.Tree*900 com.shop.Mails " + CALLERS);

        assertThat(StackTraces.of(failure, ROOM).lines())
                .hasSizeLessThan(16)
                .contains("\tat com.shop.Mails.m(F.java:7)");
    }

    @Test
    void theExceptionOfAnotherThreadHasTheLineThatWaitedForIt() {
        Throwable failure = thrownIn(new IOException("no"), "io.netty.Loop*20");
        failure.addSuppressed(thrownIn(new Exception("#block"), "reactor.core.Mono*2 com.shop.Mails " + CALLERS));

        assertThat(StackTraces.of(failure, ROOM)).contains("Suppressed: ", "\tat com.shop.Mails.m(F.java:7)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "東", "😀", "\ud83d"})
    void aLongChainFitsItsBytesAndKeepsItsRootCauseWithItsLine(String character) {
        Throwable failure = thrownIn(new IOException("the root"), "org.postgresql.Query*30 com.shop.Root " + CALLERS);
        for (int i = 0; i < 20; i++) {
            failure = thrownIn(
                    new IllegalStateException(character.repeat(5000), failure),
                    "org.hibernate." + character.repeat(300) + "*9 com.shop.Wrapper" + i + "*20 " + CALLERS);
        }
        String ofActivity = Failures.details(failure).getStackTrace().getValue();

        assertThat(StackTraces.of(failure, ROOM).getBytes(UTF_8)).hasSizeLessThanOrEqualTo(ROOM);
        assertThat(ofActivity.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(3000);
        assertThat(Stream.of(StackTraces.of(failure, ROOM), ofActivity))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "Caused by: java.io.IOException: the root", "com.shop.Root.m", "com.shop.Wrapper19.m"));
    }

    @Test
    void aCircularChainHasEachCauseOnce() {
        Throwable first = new IOException("one failure");
        first.initCause(new IOException("another failure", first));

        assertThat(StackTraces.of(first, ROOM)).containsOnlyOnce("one failure").containsOnlyOnce("another failure");
    }
}
