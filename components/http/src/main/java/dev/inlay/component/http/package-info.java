/** The output binding for HTTP. */
@NullMarked
package dev.inlay.component.http;

import org.jspecify.annotations.NullMarked;
