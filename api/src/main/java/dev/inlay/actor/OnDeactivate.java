package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of an {@link Actor @Actor} that is called when the actor is deactivated, after the last call of its
 * object. Use it to release resources, such as a connection.
 *
 * <p>The method has no parameters and cannot change the state. It is not called if the process crashes.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface OnDeactivate {}
