/** The output binding for HTTP. */
@NullMarked
package dev.inlay.component.http.internal;

import org.jspecify.annotations.NullMarked;
