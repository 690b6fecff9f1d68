package io.quiesce.access;

import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;
import org.camunda.bpm.engine.impl.persistence.entity.AttachmentManager;
import org.camunda.bpm.engine.impl.persistence.entity.CommentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.CommentManager;
import org.camunda.bpm.engine.task.Attachment;
import org.jspecify.annotations.Nullable;

/**
 * Hides a task's comments and attachments from people who may not see the task. Camunda 7.24 checks that for the
 * lists, but hands out a single one to anybody who knows its id (CVE-2026-109431).
 */
public final class CommentsOfVisibleTasks extends AbstractProcessEnginePlugin {

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        replace(engine, CommentManager.class, () -> new CommentManager() {
            @Override
            public @Nullable CommentEntity findCommentByTaskIdAndCommentId(String taskId, String commentId) {
                return isVisible(engine, taskId) ? super.findCommentByTaskIdAndCommentId(taskId, commentId) : null;
            }
        });
        replace(engine, AttachmentManager.class, () -> new AttachmentManager() {
            @Override
            public @Nullable Attachment findAttachmentByTaskIdAndAttachmentId(String taskId, String attachmentId) {
                return isVisible(engine, taskId)
                        ? super.findAttachmentByTaskIdAndAttachmentId(taskId, attachmentId)
                        : null;
            }
        });
    }

    /** Asks with the caller's rights, as the engine does before it lists comments. */
    private static boolean isVisible(ProcessEngineConfigurationImpl engine, String taskId) {
        return engine.getHistoryService()
                        .createHistoricTaskInstanceQuery()
                        .taskId(taskId)
                        .count()
                > 0;
    }

    private static void replace(ProcessEngineConfigurationImpl engine, Class<?> type, Supplier<Session> manager) {
        engine.getCustomSessionFactories().add(new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return type;
            }

            @Override
            public Session openSession() {
                return manager.get();
            }
        });
    }
}
