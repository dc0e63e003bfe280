/** An application whose open workflows a release has stored. It uses only the API for applications. */
@NullMarked
package dev.inlay.formats.workflows;

import org.jspecify.annotations.NullMarked;
