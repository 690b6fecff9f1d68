/** The pages that list runbooks with their versions and files, and the download for Camunda Modeler. */
@NullMarked
package io.quiesce.web.runbooks;

import org.jspecify.annotations.NullMarked;
