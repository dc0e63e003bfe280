package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets a {@link Workflow @Workflow} class, or one of its methods or constructors, make calls whose results a replay would not repeat, such as
 * {@code Instant.now()}. Without it, the application does not start. Use it where such a result is harmless, as in a log line, or to let the
 * open workflows of an old version end. On a method, it also covers the lambdas in that method.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
@Retention(RetentionPolicy.RUNTIME)
public @interface AllowNondeterminism {}
