/** A configuration store in memory. */
@NullMarked
package dev.inlay.component.local.configuration;

import org.jspecify.annotations.NullMarked;
