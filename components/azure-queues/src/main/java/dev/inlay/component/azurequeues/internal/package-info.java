/** A binding for Azure Queue Storage. */
@NullMarked
package dev.inlay.component.azurequeues.internal;

import org.jspecify.annotations.NullMarked;
