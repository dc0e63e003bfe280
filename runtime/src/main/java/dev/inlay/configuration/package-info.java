/** The building block for configuration: reads items from configuration stores, and subscribes to their changes. */
@NullMarked
package dev.inlay.configuration;

import org.jspecify.annotations.NullMarked;
