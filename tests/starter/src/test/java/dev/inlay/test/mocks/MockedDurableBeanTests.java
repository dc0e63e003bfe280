package dev.inlay.test.mocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.TaskFailure;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@InlayTest(properties = "spring.main.web-application-type=none")
class MockedDurableBeanTests {

    @SpringBootConfiguration
    @AutoConfigurationPackage
    @EnableScheduling
    @Import({SmtpMails.class, Printer.class, ZipArchive.class, Exports.class})
    static class Application {

        @Bean
        Texts texts() {
            return new GatewayTexts();
        }

        @Bean
        Sink<List<Long>> sink() {
            return new IdSink();
        }
    }

    interface Mails {
        void send(long user);

        void digest();
    }

    static class SmtpMails implements Mails {
        @Durable(attempts = 2, backoff = "1s", onFailure = "giveUp")
        @Override
        public void send(long user) {
            throw new AssertionError("the real bean has run");
        }

        @Durable
        void giveUp(long user, TaskFailure failure) {}

        @Durable
        @Scheduled(fixedRateString = "1s")
        @Override
        public void digest() {}
    }

    interface Texts {
        @Durable
        void send(String number);
    }

    static class GatewayTexts implements Texts {
        @Override
        public void send(String number) {}
    }

    interface Sink<T> {
        void accept(T value);
    }

    static class IdSink implements Sink<List<Long>> {
        @Durable
        @Override
        public void accept(List<Long> ids) {}
    }

    /** Only another application has a class for it. */
    interface Faxes {
        @Durable("fax")
        void send(int page);
    }

    static class Printer {
        @Durable
        void print(int page) {
            throw new AssertionError("the real bean has run");
        }
    }

    interface Archive {
        void add(int file);
    }

    static class ZipArchive implements Archive {
        @Durable
        @Override
        public void add(int file) {}
    }

    static class Exports {
        @Durable
        void export(int month) {}
    }

    @MockitoBean
    Mails mails;

    @MockitoBean
    Texts texts;

    @MockitoBean
    Sink<List<Long>> sink;

    @MockitoBean
    Faxes faxes;

    @MockitoBean
    Printer printer;

    @MockitoSpyBean
    Archive archive;

    @MockitoSpyBean
    Exports exports;

    @MockitoSpyBean
    BlockingJobClient jobs;

    @Autowired
    TestTime time;

    private static String startLog = "";

    /** The output of the start belongs to whichever test comes first. */
    @BeforeEach
    void keepLog(CapturedOutput output) {
        startLog += output.getAll();
    }

    @Test
    @SuppressWarnings("unchecked") // A class literal is raw.
    void aTaskRunsOnTheMockOrTheSpy() {
        jobs.enqueue(Mails.class, each -> each.send(1));
        jobs.enqueue(SmtpMails.class, each -> each.send(2));
        jobs.enqueue(Texts.class, each -> each.send("110"));
        jobs.enqueue(Sink.class, each -> each.accept(List.of(3L)));
        jobs.enqueue(Faxes.class, each -> each.send(4));
        jobs.enqueue(Printer.class, each -> each.print(5));
        jobs.enqueue(Archive.class, each -> each.add(6));
        jobs.enqueue(Exports.class, each -> each.export(7));
        time.awaitIdle();

        verify(mails).send(1);
        verify(mails).send(2);
        verify(texts).send("110");
        verify(sink).accept(List.of(3L));
        verify(faxes).send(4);
        verify(printer).print(5);
        verify(archive).add(6);
        verify(exports).export(7);
    }

    @Test
    void theMethodsHaveTheNamesOfTheRealClasses() {
        assertThat(jobs.methods())
                .extracting(JobMethodStatus::name)
                .containsExactlyInAnyOrder(
                        "SmtpMails.send",
                        "GatewayTexts.send",
                        "IdSink.accept",
                        "fax",
                        "Printer.print",
                        "ZipArchive.add",
                        "Exports.export");
        verify(jobs).methods();
    }

    @Test
    void aMockThatFailsIsRetriedAsTheRealClassSays() {
        doThrow(new IllegalStateException("no server")).when(mails).send(1);

        jobs.enqueue(Mails.class, each -> each.send(1));
        time.advance(Duration.ofMinutes(5));

        verify(mails, times(2)).send(1);
    }

    @Test
    void theStartWarnsOfAMethodForFailuresThatTheMockLacks() {
        assertThat(startLog).contains("'SmtpMails.send' has onFailure = \"giveUp\", which is not called");
    }

    @Test
    void theScheduleOfTheRealClassDoesNotCallTheMock() {
        time.advance(Duration.ofSeconds(5));

        verifyNoInteractions(mails);
    }
}
