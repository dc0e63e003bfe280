/** An application that uses every table of Inlay, as users write it, so without annotations for null. */
package com.example.depot;
