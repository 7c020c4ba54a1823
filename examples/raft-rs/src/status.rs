//! What Quorate sees of a node.

use raft::{ProgressState, StateRole, INVALID_INDEX};

use crate::node::Node;
use crate::protocol::{RaftState, StepResult};

pub fn of(node: &Node) -> StepResult {
    let raft = &node.raw.raft;
    let members = raft.prs().conf();
    StepResult {
        role: match raft.state {
            StateRole::Follower => "follower",
            StateRole::PreCandidate | StateRole::Candidate => "candidate",
            StateRole::Leader => "leader",
        },
        epoch: raft.term,
        committed: raft.store().state.values.clone(),
        voters: sorted(members.voters().ids().iter()),
        learners: sorted(members.learners().iter().copied()),
        features: features(node),
        raft: raft_state(node),
        ..StepResult::default()
    }
}

fn raft_state(node: &Node) -> RaftState {
    let raft = &node.raw.raft;
    let log = &raft.store().log;
    RaftState {
        voted_for: raft.vote,
        snapshot_index: log.base.index,
        snapshot_term: log.base.term,
        terms: log.entries.iter().map(|entry| entry.term).collect(),
        stored_index: node.disk.last_synced_index(log),
        commit_index: raft.raft_log.committed,
        match_index: node.is_leader().then(|| raft.prs().iter().map(|(&id, peer)| (id, peer.matched)).collect()),
    }
}

fn sorted(ids: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut ids: Vec<u64> = ids.collect();
    ids.sort_unstable();
    ids
}

/// Unusual inner states, which the generator counts as new situations.
fn features(node: &Node) -> Vec<&'static str> {
    let raft = &node.raw.raft;
    let is_probing = || raft.prs().iter().any(|(_, peer)| peer.state != ProgressState::Replicate);
    [
        ("joint", *raft.prs().conf().auto_leave()),
        ("change pending", node.is_leader() && raft.has_pending_conf()),
        ("probing", node.is_leader() && is_probing()),
        ("transferring", raft.lead_transferee.is_some()),
        ("reads pending", raft.pending_read_count() > 0),
        ("snapshot requested", raft.pending_request_snapshot != INVALID_INDEX),
        ("installing snapshot", node.is_installing_snapshot()),
    ]
    .into_iter()
    .filter_map(|(name, holds)| holds.then_some(name))
    .collect()
}
