/** Reads the JSON that applications send. Not API. */
@NullMarked
package dev.inlay.internal.json;

import org.jspecify.annotations.NullMarked;
