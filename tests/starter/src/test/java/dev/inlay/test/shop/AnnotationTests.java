package dev.inlay.test.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.test.AutoConfigureInlay;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestTime;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContextManager;

/** What the annotations do with a test class. The nested classes are run as Spring's extension would. */
@Tag("slow")
class AnnotationTests {

    @ShopTest
    static class Usual {}

    @InlayTest(startTime = "Monday")
    static class InvalidStart {}

    @InlayTest(properties = {"inlay.isolated=false", "spring.main.web-application-type=none"})
    static class NotIsolated {}

    @SpringBootTest(
            properties = {"spring.main.web-application-type=none", "inlay.components.retrying.type=pubsub.in-memory"})
    static class Plain {}

    private final Method method = AnnotationTests.class.getDeclaredMethods()[0];

    @Test
    void aTestWithoutThemKeepsTheRealTime() {
        TestContextManager test = new TestContextManager(Plain.class);
        ApplicationContext context = test.getTestContext().getApplicationContext();
        try {
            assertThat(context.getBeanNamesForType(TestTime.class)).isEmpty();
            assertThat(context.getBean(Clock.class)).isEqualTo(Clock.system(ZoneId.of("Europe/Berlin")));
        } finally {
            test.getTestContext().markApplicationContextDirty(HierarchyMode.CURRENT_LEVEL);
        }
    }

    @Test
    void anInvalidStartTimeIsExplained() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TestContextManager(InvalidStart.class))
                .withMessageContainingAll("'Monday'", "2030-01-07T08:00:00Z");
    }

    @Test
    void virtualTimeNeedsIsolation() {
        assertThatThrownBy(() -> new TestContextManager(NotIsolated.class)
                        .getTestContext()
                        .getApplicationContext())
                .rootCause()
                .hasMessageContainingAll("inlay.isolated", "cannot follow the virtual time");
    }

    @Test
    void twoTestsCannotShareTheTime() throws Exception {
        TestContextManager first = begin();
        try {
            assertThat(CompletableFuture.runAsync(this::begin))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("@ResourceLock");
        } finally {
            first.afterTestMethod(new Usual(), method, null);
        }
    }

    @Test
    void aMethodThatIsStuckFailsItsTestAndNoOther() throws Exception {
        TestContextManager test = begin();
        ApplicationContext context = test.getTestContext().getApplicationContext();
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<String> stuck = new CompletableFuture<>();
        // Only so that the application closes without waiting for its grace period.
        ((ConfigurableApplicationContext) context).addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent) {
                stuck.complete("");
            }
        });
        context.getBean(Shop.Script.class).blocking = () -> {
            begun.countDown();
            return stuck.join();
        };
        context.getBean(JobClient.class).blocking().schedule("blocking", JobOptions.after(Duration.ZERO));
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        context.getBean(TestTime.class).setTimeout(Duration.ofMillis(10));

        assertThatThrownBy(() -> test.afterTestMethod(new Usual(), method, null))
                .hasMessageContaining("the job 'blocking'");

        assertThat(test.getTestContext().getApplicationContext()).isNotSameAs(context);
    }

    private TestContextManager begin() {
        TestContextManager test = new TestContextManager(Usual.class);
        Usual instance = new Usual();
        try {
            test.prepareTestInstance(instance);
            test.beforeTestMethod(instance, method);
        } catch (Exception e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
        return test;
    }

    @Test
    void slicesGetAllOfTheStarterButWhatFacesOtherProcesses() {
        ClassLoader classes = getClass().getClassLoader();

        assertThat(ImportCandidates.load(AutoConfiguration.class, classes).getCandidates())
                .filteredOn(name -> name.startsWith("dev.inlay."))
                .filteredOn(
                        name -> !name.matches(
                                ".*Inlay(Api|Endpoint|Health|Kubernetes|LostConnection|Management|Serving|Shutdown|WebServer)AutoConfiguration"))
                .isNotEmpty()
                .isSubsetOf(ImportCandidates.load(AutoConfigureInlay.class, classes).getCandidates().stream()
                        .map(name -> name.replace("optional:", ""))
                        .toList());
    }
}
