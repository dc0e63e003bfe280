package dev.inlay.component;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The category of the components that implement an interface. It is the first part of their types in manifests, so
 * components can be found by interface before they have been created.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ComponentCategory {

    /** The first part of the type, as {@code state} of {@code state.redis}. */
    String value();
}
