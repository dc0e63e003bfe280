/** The compatibility kit for configuration stores. */
@NullMarked
package dev.inlay.testkit.configuration;

import org.jspecify.annotations.NullMarked;
