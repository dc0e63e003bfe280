/** The events of configuration stores that an application imports with {@code spring.config.import}. */
@NullMarked
package dev.inlay.spring.configuration;

import org.jspecify.annotations.NullMarked;
