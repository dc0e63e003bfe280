package dev.inlay.actor;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.stereotype.Component;

/**
 * Lets the compiler plugin kotlin-spring open the classes with an annotation, so that Spring can create proxies of them. The plugin
 * looks for {@link Component} among the meta-annotations in class files. This annotation is not retained at run time, so the classes do
 * not become beans, and Spring need not be on the class path.
 */
@Component
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.CLASS)
@interface OpenInKotlin {}
