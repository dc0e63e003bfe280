/** Serves the dashboard from the application, with Spring MVC or WebFlux. */
@NullMarked
package dev.inlay.spring.dashboard.internal;

import org.jspecify.annotations.NullMarked;
