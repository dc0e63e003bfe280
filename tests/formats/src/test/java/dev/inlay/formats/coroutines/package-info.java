/** An application whose stored workflows need version 2 of the executor. It uses only the API for applications. */
@NullMarked
package dev.inlay.formats.coroutines;

import org.jspecify.annotations.NullMarked;
