package dev.inlay.spring.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.TaskFailure;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.internal.job.JobMethodKind;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.job.elsewhere.BaseInOtherPackage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** What the start makes of the annotations. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class DurableDeclarationTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class, InlayMethodAutoConfiguration.class))
            .withPropertyValues("spring.application.name=orders", "inlay.isolated=true");

    @EnableScheduling
    static class Enabled {}

    static class Reports {
        @Durable(backoff = "${backoff:}", maxBackoff = "${max:}", rate = "${rate:}")
        @Scheduled(cron = "${cron:@yearly}")
        void send() {}
    }

    static class Base {
        @Job(cron = "0 0 9 1-7 * MON")
        void pay() {}
    }

    static class Reporting extends Base {
        @Job("a/b*")
        @Scheduled(cron = "-")
        void both() {}
    }

    static class Overloads {
        @Durable
        void send() {}

        @Durable
        void send(int id) {}
    }

    static class WithoutFailureMethod {
        @Durable(onFailure = "notSent")
        void send(List<String> names) {}

        void notSent(List<String> names, TaskFailure failure) {}
    }

    static class WithOtherFailureMethod {
        @Durable(onFailure = "notSent")
        void send(List<String> names) {}

        @Durable
        void notSent(List<Long> names, TaskFailure failure) {}
    }

    static class WithClass {
        @Durable
        void load(List<Class<?>> types) {}
    }

    static class Hidden {
        @Bean
        @Lazy
        Object reports() {
            return new Reports();
        }
    }

    @EnableAsync
    static class Asynchronous {}

    static class Inheriting extends BaseInOtherPackage {}

    static class Named {
        @Durable("${name}")
        void send() {}
    }

    static class Compiled {
        @Durable
        void send() {}
    }

    static class Early {
        Early(JobClient jobs) {
            jobs.blocking().enqueue(Early.class, Early::send);
        }

        @Durable
        void send() {}
    }

    @Test
    void anInheritedJobHasTheNameOfItsBeanAndMistakesAreWarned(CapturedOutput log) {
        runner.withBean(Reporting.class)
                .withPropertyValues("inlay.jobs.exclude=typo")
                .run(context -> assertThat(context.getBean(JobMethodKind.class).schedules())
                        .isEqualTo(Map.of("Reporting.pay", "@spring 0 0 9 1-7 * MON")));

        assertThat(log).contains("replace @Job with @Durable", "inlay.jobs.exclude has 'typo'");
    }

    @Test
    void aScheduleThatTheTypeOfItsBeanHidesIsRefused() {
        runner.withUserConfiguration(Enabled.class, Hidden.class)
                .run(context -> assertThatThrownBy(() -> context.getBean("reports"))
                        .hasStackTraceContaining("Reports.send with @Durable would never run"));
    }

    static class HiddenJob {
        @Bean
        @Lazy
        Object base() {
            return new Base();
        }
    }

    @Test
    void aJobThatTheTypeOfItsBeanHidesIsRefused() {
        runner.withUserConfiguration(HiddenJob.class)
                .run(context -> assertThatThrownBy(() -> context.getBean("base"))
                        .hasStackTraceContaining("Base.pay with @Job would never run"));
    }

    @Test
    void beansOfOneClassHaveAJobEach() {
        runner.withBean(Enabled.class)
                .withBean("east", Reports.class)
                .withBean("west", Reports.class)
                .run(context -> assertThat(context.getBean(JobMethodKind.class).schedules())
                        .containsOnlyKeys("east.send", "west.send"));
    }

    @Test
    void beansThatShareANameFromTheAnnotationGetTheirOwnNamesAppended() {
        runner.withPropertyValues("name=mail")
                .withBean("east", Named.class)
                .withBean("west", Named.class)
                .run(context -> assertThat(
                                context.getBean(JobClient.class).blocking().methods())
                        .extracting(JobMethodStatus::name)
                        .containsExactly("mail.east", "mail.west"));
    }

    @Test
    void withoutEnableSchedulingNothingIsScheduled(CapturedOutput log) {
        runner.withBean(Reports.class)
                .run(context -> assertThat(context.getBean(JobMethodKind.class).declared())
                        .isEmpty());

        assertThat(log).contains("does not run the @Scheduled method 'Reports.send'");
    }

    @Test
    void withoutInlaySpringRunsTheMethod() {
        runner.withUserConfiguration(Enabled.class, Reports.class)
                .withPropertyValues("inlay.enabled=false")
                .run(context -> assertThat(
                                context.getBean(ScheduledTaskHolder.class).getScheduledTasks())
                        .singleElement()
                        .matches(task -> task.nextExecution() != null));
    }

    @Test
    void aBadDeclarationFailsTheStartWithTheReason() {
        ApplicationContextRunner reports = runner.withUserConfiguration(Enabled.class, Reports.class);
        assertRefused(
                reports.withPropertyValues("cron=* * *"),
                "Reports.send with @Durable cannot be scheduled: Cron expression must");
        assertRefused(reports.withPropertyValues("backoff=soon"), "backoff is 'soon' (expected: a duration");
        assertRefused(reports.withPropertyValues("backoff=1h", "max=1m"), "maxBackoff is '1m' (expected: at least");
        assertRefused(reports.withPropertyValues("rate=10"), "rate is '10' (expected:");
        assertRefused(
                reports.withBean(ScheduledAnnotationBeanPostProcessor.class),
                "replace that bean with @EnableScheduling");
        assertRefused(
                runner.withUserConfiguration(Asynchronous.class, Inheriting.class),
                "is package-private in another package");
        assertRefused(runner.withBean(Named.class).withPropertyValues("name=" + "n".repeat(201)), "at most 200");
        assertRefused(runner.withBean(Overloads.class), "give one of them another name");
        assertRefused(runner.withBean(WithClass.class), "has a parameter with a Class");
        assertRefused(runner.withBean(WithoutFailureMethod.class), "no method with that name and @Durable");
        assertRefused(
                runner.withBean(WithOtherFailureMethod.class),
                "has other parameters (expected: @Durable notSent(List<String>, TaskFailure))");
        assertRefused(runner.withBean(Early.class), "enqueue in an ApplicationRunner");
    }

    @Test
    void aheadOfTimeProcessingKeepsTheProcessorTheMethodAndItsProxy() throws IOException {
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
        DefaultGenerationContext generated = BootClasses.generationContext(files);
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.register(
                    Enabled.class, Compiled.class, InlayAutoConfiguration.class, InlayMethodAutoConfiguration.class);
            new ApplicationContextAotGenerator().processAheadOfTime(context, generated);
        }
        generated.writeGeneratedContent();

        assertThat(files.getGeneratedFileContent(
                        GeneratedFiles.Kind.SOURCE,
                        "dev/inlay/spring/internal/job/DurableScheduling__BeanDefinitions.java"))
                .contains("DurableScheduling::new");
        assertThat(files.getGeneratedFiles(GeneratedFiles.Kind.CLASS).keySet())
                .anyMatch(file -> file.contains("Compiled$$SpringCGLIB"));
        assertThat(generated.getRuntimeHints().reflection().getTypeHint(Compiled.class))
                .matches(hint ->
                        hint.methods().anyMatch(method -> method.getName().equals("send")));
    }

    private static void assertRefused(ApplicationContextRunner application, String reason) {
        application.run(context -> assertThat(context).getFailure().hasStackTraceContaining(reason));
    }
}
