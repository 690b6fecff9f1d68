/**
 * The service tasks of the runbooks for Veritas clusters, and the record of what a leave has stopped or moved. The
 * step of the status runbook is here, and the others are in the packages below.
 *
 * <p>Outside this stack, only {@code app} uses it.
 *
 * <table>
 * <caption>The steps of each process in {@code processes/}, in their order</caption>
 * <thead>
 * <tr><th>process</th><th>steps</th></tr>
 * </thead>
 * <tbody>
 * <tr><td>{@code vxvm-clean-leave}</td>
 *     <td>{@code SurveyMember}; {@code ListWhatWasTaken} after an abandoned leave</td></tr>
 * <tr><td>{@code halt-applications}</td><td>{@code HaltServiceGroups}, {@code HaltOtherApplications}</td></tr>
 * <tr><td>{@code close-volumes}</td>
 *     <td>{@code SampleOpenVolumes}, {@code UnmountFileSystems}, {@code ProveVolumesClosed}</td></tr>
 * <tr><td>{@code wait-for-groups}</td><td>{@code SampleServiceGroups}</td></tr>
 * <tr><td>{@code drain-mounts}</td><td>{@code SampleMountHolders}</td></tr>
 * <tr><td>{@code hand-over-master}</td><td>{@code HandOverMaster}</td></tr>
 * <tr><td>{@code wait-until-node-may-leave}</td><td>{@code WaitUntilNodeMayLeave}</td></tr>
 * <tr><td>{@code leave-cluster}</td><td>{@code LeaveCluster}, {@code VerifyLeave}</td></tr>
 * <tr><td>{@code watch-recovery}</td><td>{@code SampleRecovery}</td></tr>
 * <tr><td>{@code vxvm-rejoin}</td><td>{@code SurveyBeforeRejoin}</td></tr>
 * <tr><td>{@code join-cluster}</td><td>{@code WaitForRecovery}, {@code JoinCluster}</td></tr>
 * <tr><td>{@code put-groups-back}</td>
 *     <td>{@code MountFileSystems}, {@code BringGroupsBack}, {@code MovePrimariesBack}</td></tr>
 * <tr><td>{@code vxvm-reboot-node}</td><td>{@code SurveyMemberForReboot}; then the phases of the leave and the rejoin</td></tr>
 * <tr><td>{@code close-gab-ports}</td><td>{@code CloseGabPorts}</td></tr>
 * <tr><td>{@code vxvm-assess-recovery}</td><td>{@code AssessRecovery}</td></tr>
 * </tbody>
 * </table>
 *
 * <h2>The point of no return</h2>
 *
 * <p>{@code LeaveCluster} first commits the record as "asked" and then sends the request. In the other order a killed
 * engine could come back to a node that is leaving, and to a run that people may still abort. The record is reset
 * only if the request was certainly not sent, or if the node refused.
 *
 * <p>A leave can be aborted only in the sub-process <i>Prepare leave</i>, before <i>Leave cluster</i>. So an abort
 * never races with the request. Long waits belong in {@code WaitUntilNodeMayLeave}, the last phase of
 * {@code prepare-leave}. {@code LeaveCluster} checks once more. If something is in the way then, a person can abandon
 * the run but not abort it.
 *
 * <h2>The request is safe to repeat</h2>
 *
 * <p>The request to leave is one job with one id, and the node starts it once. If the answer is lost, the step sends
 * the same command again to learn its result. No document names a way to cancel a leave. So the run kills nothing on
 * the node before the node is out.
 *
 * <h2>The wait is not a loop in the diagram</h2>
 *
 * <p>A drain is a loop in the diagram, because a person decides in it. Nobody decides while a node leaves. So the step
 * ends each poll with {@code Outcome.again}, and holds no thread, connection or engine job until the next one. Four
 * hours take about 500 polls. Together they make one history row; in a loop, each would make several.
 *
 * <h2>Consent to force</h2>
 *
 * <p>VCS unmounts by force if necessary, and programs may lose data. So a group goes offline only when its programs
 * have stopped and its file systems have no user, which {@code MountGuard} checks on whichever node that is.
 * <i>Offline anyway</i> needs two people, and covers only the holders they saw: see
 * {@code ForcedLeaveConsent}.
 *
 * <h2>A rejoin works from the record</h2>
 *
 * <p>A step writes each change into the {@code LeaveRecord} before requesting it. So a recorded change
 * may not have happened. A rejoin uses the record of the last run by which the node left, or may have left. A
 * successful rejoin closes that record. Without a record the node only joins.
 *
 * <p>After an abandoned leave a person decides whether to undo the changes. That may fail too, and a node that needs
 * repair may be better left idle. An abort asks nobody and puts nothing back.
 */
@NullMarked
package io.quiesce.stacks.vxvm.steps;

import org.jspecify.annotations.NullMarked;
