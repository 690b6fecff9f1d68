package io.quiesce.record.audit;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the audit log.
 *
 * @param file the {@link SiemLog}; empty for none
 */
@ConfigurationProperties("quiesce.audit")
record AuditSettings(@DefaultValue("") String file) {}
