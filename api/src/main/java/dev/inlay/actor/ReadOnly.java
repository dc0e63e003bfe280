package dev.inlay.actor;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of an {@link Actor @Actor} that changes neither state nor reminders nor timers. As with a read-write
 * lock, calls of such methods run concurrently with each other, but never concurrently with other calls of the same
 * actor.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReadOnly {}
