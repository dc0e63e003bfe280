package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of an {@link Actor @Actor} that is called when the actor is activated, before its new object handles
 * the first call.
 *
 * <p>The method has no parameters and may change the state. If it throws an exception, the call fails, and the next
 * call creates another object.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface OnActivate {}
