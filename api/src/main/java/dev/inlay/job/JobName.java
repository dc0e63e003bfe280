package dev.inlay.job;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the {@code String} parameter of a {@link Job @Job} method that gets the name of the job. It is useful if the
 * method handles a pattern of names:
 *
 * <pre>{@code
 * @Job("expire-*")
 * void expire(@JobName String name, Report report) {
 *     log.info("{}: {} has expired", name, report.title());
 * }
 * }</pre>
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface JobName {}
