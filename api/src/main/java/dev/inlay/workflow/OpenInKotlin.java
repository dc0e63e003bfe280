package dev.inlay.workflow;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.stereotype.Component;

/**
 * Lets the compiler plugin kotlin-spring open the classes with an annotation, as its namesake does for actors. It is not retained at run
 * time, so the classes do not become beans by it.
 */
@Component
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.CLASS)
@interface OpenInKotlin {}
