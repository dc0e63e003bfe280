package dev.inlay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or member that is public only because Inlay's own modules share it. It is not meant for applications or
 * components, and the Javadoc leaves it out. It can change or disappear in any release.
 *
 * <p>Nested types are covered by the annotation of the enclosing type.
 *
 * <p>New plumbing needs no annotation: it is package-private, or in a package named {@code internal}.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface InternalApi {}
