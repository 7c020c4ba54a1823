/** A section of ZooKeeper's Programmer's Guide. */
export const guide = (section: string): string => `ZooKeeper Programmer's Guide, ${section}`

export const prepareWrite = "ZooKeeper's PrepRequestProcessor.pRequest2Txn"

export const prepareCreate = "ZooKeeper's PrepRequestProcessor.pRequest2TxnCreate"
