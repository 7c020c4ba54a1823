//! A node's log, its state machine and its disk.

use raft::prelude::*;
use raft::{GetEntriesContext, StorageError};

/// The state machine: a list of numbers, and the members of the cluster.
#[derive(Clone, Default)]
pub struct State {
    pub index: u64,
    pub term: u64,
    pub members: ConfState,
    pub values: Vec<u64>,
}

impl State {
    pub fn from_snapshot(snapshot: &Snapshot) -> Self {
        let metadata = snapshot.get_metadata();
        Self {
            index: metadata.index,
            term: metadata.term,
            members: metadata.get_conf_state().clone(),
            values: snapshot.data.chunks(8).map(decode).collect(),
        }
    }

    fn to_snapshot(&self) -> Snapshot {
        let mut snapshot = Snapshot::default();
        snapshot.set_data(self.values.iter().flat_map(|&value| encode(value)).collect());
        let metadata = snapshot.mut_metadata();
        (metadata.index, metadata.term) = (self.index, self.term);
        metadata.set_conf_state(self.members.clone());
        snapshot
    }
}

pub fn encode(value: u64) -> Vec<u8> {
    value.to_le_bytes().to_vec()
}

pub fn decode(bytes: &[u8]) -> u64 {
    u64::from_le_bytes(bytes.try_into().expect("a value has eight bytes"))
}

/// What one `Ready` asks the application to store. It is written atomically.
pub struct Update {
    pub snapshot: Option<State>,
    pub entries: Vec<Entry>,
    pub hard_state: Option<HardState>,
}

#[derive(Clone, Default)]
pub struct Log {
    hard_state: HardState,
    /// The state before the first entry.
    pub base: State,
    pub entries: Vec<Entry>,
}

impl Log {
    /// The first voters start from a snapshot. A node that joins later starts with an empty log.
    pub fn with_voters(voters: &[u64]) -> Self {
        let mut log = Self::default();
        (log.hard_state.term, log.hard_state.commit) = (1, 1);
        (log.base.term, log.base.index) = (1, 1);
        log.base.members.voters = voters.to_vec();
        log
    }

    pub fn write(&mut self, update: &Update) {
        if let Some(snapshot) = &update.snapshot {
            self.base = snapshot.clone();
            self.entries.clear();
        }
        if let Some(first) = update.entries.first() {
            self.entries.truncate(self.position(first.index));
            self.entries.extend_from_slice(&update.entries);
        }
        if let Some(hard_state) = &update.hard_state {
            self.hard_state = hard_state.clone();
        }
    }

    pub fn compact(&mut self, state: &State) {
        if state.index > self.base.index {
            self.entries.drain(..=self.position(state.index));
            self.base = state.clone();
        }
    }

    /// Returns nothing for an entry that is missing or compacted.
    fn term(&self, index: u64) -> Option<u64> {
        match index.checked_sub(self.base.index)? {
            0 => Some(self.base.term),
            _ => self.entries.get(self.position(index)).map(|entry| entry.term),
        }
    }

    fn last_index(&self) -> u64 {
        self.base.index + self.entries.len() as u64
    }

    fn position(&self, index: u64) -> usize {
        (index - self.base.index - 1) as usize
    }
}

/// A crash keeps what was written, and a power loss only what was synced.
#[derive(Default)]
pub struct Disk {
    pub written: Log,
    synced: Log,
}

impl Disk {
    pub fn new(log: Log) -> Self {
        Self { written: log.clone(), synced: log }
    }

    pub fn sync(&mut self) {
        self.synced.clone_from(&self.written);
    }

    pub fn lose_power(&mut self) {
        self.written.clone_from(&self.synced);
    }

    /// The last entry of `log` that a power loss would keep. The library's own `persisted` would hide a missing sync.
    pub fn last_synced_index(&self, log: &Log) -> u64 {
        let mut indexes = (log.base.index..=log.last_index()).rev();
        indexes.find(|&index| self.synced.term(index) == log.term(index)).unwrap_or(self.synced.base.index)
    }
}

/// What the library reads. The log also has the updates that still wait for the disk, as `advance_append_async` requires.
pub struct Memory {
    pub log: Log,
    pub state: State,
}

impl Storage for Memory {
    fn initial_state(&self) -> raft::Result<RaftState> {
        Ok(RaftState::new(self.log.hard_state.clone(), self.log.base.members.clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        _: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        if low <= self.log.base.index {
            return Err(StorageError::Compacted.into());
        }
        let range = self.log.position(low)..self.log.position(high);
        let mut entries = self.log.entries.get(range).ok_or(StorageError::Unavailable)?.to_vec();
        raft::util::limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        if index < self.log.base.index {
            return Err(StorageError::Compacted.into());
        }
        Ok(self.log.term(index).ok_or(StorageError::Unavailable)?)
    }

    fn first_index(&self) -> raft::Result<u64> {
        Ok(self.log.base.index + 1)
    }

    fn last_index(&self) -> raft::Result<u64> {
        Ok(self.log.last_index())
    }

    /// A follower refuses a snapshot that does not list it, so each snapshot is made from the current state.
    fn snapshot(&self, request_index: u64, _to: u64) -> raft::Result<Snapshot> {
        if self.state.index < request_index {
            return Err(StorageError::SnapshotTemporarilyUnavailable.into());
        }
        Ok(self.state.to_snapshot())
    }
}
