/**
 * Integration with classes that have other names in each generation of Spring Boot: health, connection details, web server,
 * {@code WebClient} and Jackson. Each starter has a package of this name.
 */
@NullMarked
package dev.inlay.spring.internal.boot;

import org.jspecify.annotations.NullMarked;
