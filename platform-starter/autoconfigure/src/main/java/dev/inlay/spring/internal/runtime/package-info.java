/** Creates the runtime from the application's properties, and offers its clients as beans. */
@NullMarked
package dev.inlay.spring.internal.runtime;

import org.jspecify.annotations.NullMarked;
