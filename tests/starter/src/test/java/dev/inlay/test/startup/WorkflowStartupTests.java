package dev.inlay.test.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.workflow.InlayWorkflowAutoConfiguration;
import dev.inlay.spring.internal.workflow.WorkflowType;
import dev.inlay.state.StateClient;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import jakarta.validation.constraints.Min;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.samples.inlay.Vets;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What is wrong with a workflow class or its activities is reported when the application starts. */
class WorkflowStartupTests {

    static ApplicationContextRunner application(Class<?>... types) {
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(InlayAutoConfiguration.class, InlayWorkflowAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=flows", "inlay.isolated=true", "inlay.state.type=state.in-memory");
        for (Class<?> type : types) {
            runner = type.isAnnotationPresent(Workflow.class)
                    ? runner.withBean(type.getName(), WorkflowType.class, type)
                    : runner.withBean(type);
        }
        return runner;
    }

    @Workflow
    static class WithRepository {

        WithRepository(StateClient repository) {}

        @Run
        public void run() {}
    }

    @Workflow
    static class WithInjectedField {

        @Autowired
        StateClient repository;

        @Run
        public void run() {}
    }

    @Workflow
    static class WithoutRun {}

    @Workflow
    static class Reactive {

        @Run
        public Mono<Void> run() {
            return Mono.empty();
        }
    }

    @Workflow(queue = "typo")
    static class WithUnknownQueue {

        @Run
        public void run() {}
    }

    @Activities
    interface Unimplemented {

        void work();
    }

    @Workflow
    static class WithoutBean {

        WithoutBean(Unimplemented activities) {}

        @Run
        public void run() {}
    }

    @Activities
    static class Overloaded {

        public void work() {}

        public void work(int times) {}
    }

    @Activities
    static class WithInvalidTimeout {

        @Activity(timeout = "soon")
        public void work() {}
    }

    @Activities
    static class WithStream {

        public Flux<String> work() {
            return Flux.empty();
        }
    }

    @Activities
    static class WithFinalMethod {

        public final void work() {}
    }

    static class WithSettingsOnTheBean implements Unimplemented {

        @Override
        @Activity(attempts = 1)
        public void work() {}
    }

    @Activities
    static class PartlyPublic {

        public void charge() {}

        void refund() {}
    }

    @Workflow
    static class WithHiddenCompensation {

        WithHiddenCompensation(WorkflowContext flow, PartlyPublic payments) {
            flow.onFailure(() -> payments.refund());
        }

        @Run
        public void run() {}
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                Arguments.of(
                        WithRepository.class,
                        "a parameter of the type StateClient, whose calls would be repeated in each replay"),
                Arguments.of(WithInjectedField.class, "its field repository asks for injection"),
                Arguments.of(WithoutRun.class, "it has 0 methods with @Run"),
                Arguments.of(Reactive.class, "is reactive or suspending"),
                Arguments.of(WithUnknownQueue.class, "inlay.workflows.queues.typo"),
                Arguments.of(WithoutBean.class, "there is no bean for its activities Unimplemented"),
                Arguments.of(Overloaded.class, "its activity 'Overloaded.work' has the name of one in"),
                Arguments.of(WithInvalidTimeout.class, "soon"),
                Arguments.of(WithSettingsOnTheBean.class, "has @Activity (expected: on the method of Unimplemented"),
                Arguments.of(WithHiddenCompensation.class, "PartlyPublic.refund, which is no activity"),
                Arguments.of(WithStream.class, "returns a Flux"),
                Arguments.of(WithFinalMethod.class, "is final"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void anInvalidClassFailsTheStart(Class<?> type, String message) {
        application(type)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidWorkflowException.class)
                        .hasMessageContainingAll(type.getName(), message));
    }

    @Workflow
    static class Visit {

        Visit(Vets vets) {}

        @Run
        public void run() {}
    }

    @Test
    void activitiesAreFoundInAnyPackage() {
        application(Visit.class, Vets.class).run(context -> assertThat(context).hasNotFailed());
    }

    @Workflow
    static class Careless {

        private final WorkflowContext flow;

        Careless(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run() throws InterruptedException {
            Thread.sleep(1);
            return Instant.now() + " " + flow.once(String.class, () -> "is " + System.getenv("MODE"))
                    + Stream.of(1).map(any -> UUID.randomUUID()).toList();
        }
    }

    @Test
    void clocksChanceAndThreadsAreRefusedUnlessTheirResultIsStored() {
        application(Careless.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll(
                                "calls Thread.sleep (cure: WorkflowContext.sleep",
                                "calls Instant.now (cure: WorkflowContext.now",
                                "calls UUID.randomUUID")
                        .hasMessageNotContaining("System.getenv"));
    }

    @Activities
    static class Uploads {
        public void upload(Runnable callback) throws IOException {}
    }

    @Workflow
    static class Ineffective {
        private final Uploads uploads;

        Ineffective(Uploads uploads) {
            this.uploads = uploads;
        }

        @Run
        public int run(@Min(1) int count) {
            try {
                uploads.upload(null);
                return count;
            } catch (IOException e) {
                return 0;
            }
        }
    }

    @Test
    void codeThatCannotWorkStopsTheStart() {
        String annotation = "@Min on a parameter of its method run";
        String block = "the catch of IOException";
        String type = "its method upload has the type java.lang.Runnable";

        application(Ineffective.class, Uploads.class)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll(annotation, block));
        application(Uploads.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(type));
    }
}
