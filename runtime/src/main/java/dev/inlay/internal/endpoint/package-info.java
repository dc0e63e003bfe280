/** The routes of the HTTP API that the embedded dashboard needs, too. They take requests and return responses, and know no socket. */
@NullMarked
package dev.inlay.internal.endpoint;

import org.jspecify.annotations.NullMarked;
