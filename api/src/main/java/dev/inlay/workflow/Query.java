package dev.inlay.workflow;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a {@link Workflow @Workflow} class that returns information from the fields of the workflow.
 * Callers use {@link WorkflowClient#query}, during the workflow or after its end.
 *
 * <p>The method must not change fields or wait, and its calls are not recorded in the history. To change a workflow,
 * use a {@link Signal @Signal} or an {@link Update @Update}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Query {}
