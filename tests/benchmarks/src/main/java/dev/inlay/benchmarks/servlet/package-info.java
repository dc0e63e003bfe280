/** A Spring MVC application. It has a package of its own, because the starter looks for actors in the package of an application. */
@NullMarked
package dev.inlay.benchmarks.servlet;

import org.jspecify.annotations.NullMarked;
