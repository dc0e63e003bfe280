/** An SLF4J provider that writes Dapr's two log formats, text and JSON. */
@NullMarked
package dev.inlay.process.internal.log;

import org.jspecify.annotations.NullMarked;
