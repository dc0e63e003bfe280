/** A configuration store in memory. */
@NullMarked
package dev.inlay.component.local.internal.configuration;

import org.jspecify.annotations.NullMarked;
