package dev.inlay.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Adds Inlay with virtual time to a test slice such as {@code @DataJpaTest} or {@code @WebMvcTest}, or to a
 * {@code @SpringBootTest}. For a test of the whole application, {@link InlayTest @InlayTest} is shorter.
 *
 * <p>The test can inject these beans:
 *
 * <ul>
 *   <li>{@link TestTime}, which advances the virtual time, and a {@link java.time.Clock} that shows it;
 *   <li>{@link dev.inlay.spring.test.TestEvents}, which records published events and delivers events to listeners;
 *   <li>{@link dev.inlay.spring.test.TestTasks}, which records background tasks and can keep them from running;
 *   <li>{@link TestFaults}, which makes stores, brokers and bindings unavailable;
 *   <li>{@link TestBindings}, which replaces the external systems of bindings;
 *   <li>{@link TestConversations}, which replaces language models;
 *   <li>{@link TestConfigurationStores}, which changes the items of in-memory configuration stores;
 *   <li>{@link TestWorkflows}, which checks workflow code against recorded histories.
 * </ul>
 *
 * <p>Each test begins with the time, the jobs and the in-memory state that the application had after its start. No
 * actors are active, and the events and faults of earlier tests are gone. Stores and brokers that are not in memory are
 * not reset.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ImportAutoConfiguration
public @interface AutoConfigureInlay {

    /**
     * The virtual time at which each test begins. Set it for tests that depend on the date, such as those of a cron
     * schedule.
     *
     * @return an instant such as {@code 2030-01-07T08:00:00Z}, or an empty string for the time at which the application
     *     was started
     */
    String startTime() default "";
}
